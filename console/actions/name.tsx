/** The name of a new cluster. */
import FormField from '@cloudscape-design/components/form-field';
import Input from '@cloudscape-design/components/input';
import { ApiTrouble } from '../api/trouble.ts';

export function NameField({ name, onName }: { readonly name: string; readonly onName: (name: string) => void }) {
  return (
    <FormField label="Name" description="Lower case letters, digits and hyphens; it becomes part of its host name">
      <Input
        value={name}
        autoFocus
        autoComplete={false}
        placeholder="demo"
        onChange={({ detail }) => {
          onName(detail.value);
        }}
      />
    </FormField>
  );
}

export function requiredName(typed: string): string {
  if (typed.trim() !== '') return typed.trim();
  throw new ApiTrouble('The cluster has no name yet.', { code: 'no_name', advice: 'Give it one, such as demo.' });
}
