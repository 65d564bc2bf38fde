/** Another cluster with a copy of this one's data. */
import { useState } from 'react';
import { cloneCluster } from '../api/client.ts';
import { clusterLink } from '../shell/route.ts';
import type { ActionProps } from './actions.tsx';
import { Dialog } from './dialog.tsx';
import { NameField, requiredName } from './name.tsx';

export function CloneDialog({ cluster: { name: origin, phase }, onEnd }: ActionProps) {
  const [name, setName] = useState('');
  return (
    <Dialog
      title={`Clone ${origin}`}
      form={<NameField name={name} onName={setName} />}
      plan={() => ({ name: requiredName(name) })}
      shown={(clone) => (
        <ul>
          <li>{`${clone.name} gets a copy of all that ${origin} has now, with its sizes and settings, and is billed like it.`}</li>
          <li>{`${origin} ${phase === 'asleep' ? 'is not woken for that' : 'goes on as it is'}; they share nothing afterwards.`}</li>
          <li>{`Clients reach it as ${clone.name}.<your domain>.`}</li>
        </ul>
      )}
      verb="Clone"
      act={(clone) => cloneCluster(origin, clone)}
      leadsTo={(clone) => clusterLink(clone.name)}
      onEnd={onEnd}
    />
  );
}
