/** What can be done with a cluster as it is now. Each dialog is loaded when it is opened. */
import Button from '@cloudscape-design/components/button';
import ButtonDropdown from '@cloudscape-design/components/button-dropdown';
import { lazy, Suspense, useState } from 'react';
import type { Cluster } from '../api/contract/types.gen.ts';
import { isUnderWay } from '../clusters/health.ts';
import { offered } from '../sign-in/offered.ts';
import './actions.css';

const DIALOGS = {
  sleep: lazy(async () => ({ default: (await import('./rest.tsx')).SleepDialog })),
  wake: lazy(async () => ({ default: (await import('./rest.tsx')).WakeDialog })),
  scale: lazy(async () => ({ default: (await import('./scale.tsx')).ScaleDialog })),
  configure: lazy(async () => ({ default: (await import('./reshape.tsx')).ConfigureDialog })),
  upgrade: lazy(async () => ({ default: (await import('./reshape.tsx')).UpgradeDialog })),
  migrate: lazy(async () => ({ default: (await import('./migrate.tsx')).MigrateDialog })),
  clone: lazy(async () => ({ default: (await import('./clone.tsx')).CloneDialog })),
  idle: lazy(async () => ({ default: (await import('./idle.tsx')).IdleDialog })),
  pause: lazy(async () => ({ default: (await import('./pause.tsx')).PauseDialog })),
  resume: lazy(async () => ({ default: (await import('./pause.tsx')).ResumeDialog })),
  recover: lazy(async () => ({ default: (await import('./recover.tsx')).RecoverDialog })),
  delete: lazy(async () => ({ default: (await import('./delete.tsx')).DeleteDialog })),
} as const;
type Action = keyof typeof DIALOGS;

export interface ActionProps {
  readonly cluster: Cluster;
  readonly onEnd: () => void;
}

/** What is wanted most of a cluster that is like that. */
const MAIN: Readonly<Partial<Record<Cluster['phase'], 'sleep' | 'recover'>>> = { awake: 'sleep', failed: 'recover' };
const MAIN_WORDS = { sleep: 'Put to sleep', wake: 'Wake', recover: 'Recover' } as const;

const isAction = (id: string): id is Action => Object.hasOwn(DIALOGS, id);

export function Actions({ cluster, onEnd }: ActionProps) {
  const [open, setOpen] = useState<Action>();
  const Open = open === undefined ? undefined : DIALOGS[open];
  const busy = isUnderWay(cluster) ? 'Something is under way already' : undefined;
  const main = MAIN[cluster.phase] ?? 'wake';
  return (
    <div className="actions">
      <ButtonDropdown
        items={[
          { id: 'scale', text: 'Scale ...', ...offered('scale', busy) },
          { id: 'configure', text: 'Settings of Milvus ...', ...offered('configure', busy) },
          { id: 'upgrade', text: 'Release of Milvus ...', ...offered('upgrade', busy) },
          { id: 'migrate', text: 'Where its metadata is ...', ...offered('migrate', busy) },
          { id: 'idle', text: 'When it falls asleep ...', ...offered('idle') },
          cluster.pause === undefined
            ? { id: 'pause', text: 'Pause ...', ...offered('pause') }
            : { id: 'resume', text: 'End the pause ...', ...offered('resume') },
          // Also while something is under way: that may have died.
          { id: 'recover', text: 'Recover ...', ...offered('recover') },
          { id: 'clone', text: 'Clone ...', ...offered('clone', busy) },
          { id: 'delete', text: 'Delete ...', ...offered('delete', busy) },
        ]}
        onItemClick={({ detail }) => {
          if (isAction(detail.id)) setOpen(detail.id);
        }}
      >
        Change
      </ButtonDropdown>
      <Button
        variant="primary"
        {...offered(main, busy)}
        onClick={() => {
          setOpen(main);
        }}
      >
        {MAIN_WORDS[main]}
      </Button>
      {Open === undefined ? null : (
        <Suspense fallback={null}>
          <Open
            cluster={cluster}
            onEnd={() => {
              setOpen(undefined);
              onEnd();
            }}
          />
        </Suspense>
      )}
    </div>
  );
}
