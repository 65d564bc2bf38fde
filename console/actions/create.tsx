/** A new cluster. */
import { useState } from 'react';
import { plural } from '../../cli/text/quantities.ts';
import { memberCount, memberSize } from '../../functions/common/cluster/member-tasks.ts';
import { RELEASES, DEFAULT_RELEASE } from '../../functions/common/releases/profiles.ts';
import { createCluster } from '../api/client.ts';
import { clusterLink } from '../shell/route.ts';
import { Dialog } from './dialog.tsx';
import { NameField, requiredName } from './name.tsx';
import { StoreField, THREE_MEMBERS, type Store } from './stores.tsx';

export function CreateDialog({ onEnd }: { readonly onEnd: () => void }) {
  const [name, setName] = useState('');
  const [store, setStore] = useState<Store>(THREE_MEMBERS);
  const roles = RELEASES[DEFAULT_RELEASE]?.roles ?? [];
  return (
    <Dialog
      title="Create a cluster"
      form={
        <>
          <NameField name={name} onName={setName} />
          <StoreField store={store} onStore={setStore} />
          <p className="detail">
            Sizes and settings can be changed later. Host names of its own are given with `redkite cluster create
            --host`.
          </p>
        </>
      }
      plan={() => ({ name: requiredName(name), metadata: store.metadata })}
      shown={(spec) => {
        const members = Array.from({ length: memberCount(spec.metadata) }, () => memberSize(spec.metadata));
        const tasks = [...roles, ...members];
        const sum = (of: 'cpu' | 'memory') => tasks.reduce((total, task) => total + task[of], 0) / 1_024;
        return (
          <ul>
            <li>{`${plural(tasks.length, 'task')} on Fargate, ${sum('cpu')} vCPU and ${sum('memory')} GiB together, billed while it is awake.`}</li>
            <li>{`Clients reach it as ${spec.name}.<your domain>.`}</li>
            <li>It falls asleep after 30 min without a request, and the next one wakes it.</li>
          </ul>
        );
      }}
      verb="Create"
      act={createCluster}
      leadsTo={(spec) => clusterLink(spec.name)}
      onEnd={onEnd}
    />
  );
}
