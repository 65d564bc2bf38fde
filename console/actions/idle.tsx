/** When a cluster falls asleep by itself. */
import Checkbox from '@cloudscape-design/components/checkbox';
import FormField from '@cloudscape-design/components/form-field';
import Input from '@cloudscape-design/components/input';
import Textarea from '@cloudscape-design/components/textarea';
import { useState } from 'react';
import { keepAwakeText, parseKeepAwake } from '../../cli/text/written.ts';
import { setIdlePolicy } from '../api/client.ts';
import type { ActionProps } from './actions.tsx';
import { Dialog } from './dialog.tsx';
import { Week } from './week.tsx';

export function IdleDialog({ cluster: { name, spec }, onEnd }: ActionProps) {
  const [never, setNever] = useState(spec.idle.never);
  const [window, setWindow] = useState(String(spec.idle.window));
  const [minimumAwake, setMinimumAwake] = useState(String(spec.idle.minimumAwake));
  const [times, setTimes] = useState(spec.idle.keepAwake.map(keepAwakeText).join('\n'));
  const typed = () => ({
    ...{ never, window: Number(window), minimumAwake: Number(minimumAwake) },
    keepAwake: times
      .split('\n')
      .filter((line) => line.trim() !== '')
      .map(parseKeepAwake),
  });
  return (
    <Dialog
      title={`When ${name} falls asleep`}
      form={
        <>
          <Checkbox
            checked={never}
            onChange={({ detail }) => {
              setNever(detail.checked);
            }}
          >
            Never by itself
          </Checkbox>
          <div className="pair">
            <FormField label="After so many minutes without a request">
              <Input
                type="number"
                value={window}
                disabled={never}
                onChange={({ detail }) => {
                  setWindow(detail.value);
                }}
              />
            </FormField>
            <FormField label="Minutes awake at least, after a wake">
              <Input
                type="number"
                value={minimumAwake}
                disabled={never}
                onChange={({ detail }) => {
                  setMinimumAwake(detail.value);
                }}
              />
            </FormField>
          </div>
          <FormField
            label="Times in which it stays awake"
            description="One a line: cron pattern, minutes, time zone. They do not wake it."
          >
            <Textarea
              value={times}
              rows={3}
              disabled={never}
              placeholder="0 8 * * 1-5 for 600 in Europe/Berlin"
              onChange={({ detail }) => {
                setTimes(detail.value);
              }}
            />
          </FormField>
          <Week name={name} typed={typed} />
        </>
      }
      plan={typed}
      shown={(policy) => (
        <ul>
          {policy.never ? (
            <li>It stays awake, and is billed, until somebody puts it to sleep.</li>
          ) : (
            <li>{`It falls asleep after ${policy.window} min without a request.`}</li>
          )}
          {policy.never || policy.minimumAwake === 0 ? null : (
            <li>{`It stays awake for ${policy.minimumAwake} min at least after each wake.`}</li>
          )}
          {policy.keepAwake.map((time) => (
            <li key={keepAwakeText(time)}>{`It does not fall asleep: ${keepAwakeText(time)}`}</li>
          ))}
        </ul>
      )}
      verb="Change"
      act={(policy) => setIdlePolicy(name, policy)}
      onEnd={onEnd}
    />
  );
}
