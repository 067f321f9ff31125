import { TextInput } from "@mantine/core";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import type { DestinationKind } from "#core/engine/storage/names.ts";
import css from "./destinations.module.css";

type Field = { name: string; label: string; placeholder?: string; secret?: true; rare?: true };

const caFile: Field = {
  name: "caFile",
  label: "CA file on the Snapkeep host, optional",
  placeholder: "/etc/ssl/certs/company.pem",
  rare: true,
};
const fields: Record<DestinationKind, readonly Field[]> = {
  folder: [{ name: "path", label: "Folder", placeholder: "/mnt/backup" }],
  s3: [
    { name: "bucket", label: "Bucket", placeholder: "acme-consul" },
    { name: "region", label: "Region", placeholder: "us-east-1" },
    { name: "accessKeyId", label: "Access key", placeholder: "from the environment" },
    { name: "secretAccessKey", label: "Secret key", secret: true },
    { name: "endpoint", label: "Endpoint (leave empty for AWS)", placeholder: "https://s3.example.com" },
    { name: "sessionToken", label: "Session token (only for temporary keys)", secret: true, rare: true },
    { name: "kmsKeyId", label: "KMS key, optional", rare: true },
    caFile,
  ],
  azure: [
    { name: "account", label: "Storage account", placeholder: "acmebackups" },
    { name: "container", label: "Container", placeholder: "consul" },
    { name: "key", label: "SAS token, account key or connection string", secret: true },
    caFile,
  ],
};

export const rareFieldNames: readonly string[] = [
  "prefix",
  ...Object.values(fields)
    .flat()
    .filter(({ rare }) => rare)
    .map(({ name }) => name),
];

type Props = {
  kind: DestinationKind;
  typed: Record<string, string>;
  onChange: (typed: Record<string, string>) => void;
  /** Its secrets are stored, and stay unless the user types others. */
  isSaved: boolean;
  /** The fields for Advanced, or the others. */
  isRare: boolean;
};

/** Where a destination is, and how Snapkeep gets access to it. */
export function LocationFields({ kind, typed, onChange, isSaved, isRare }: Props) {
  const visibleFields = fields[kind]
    .filter(({ rare = false }) => rare === isRare)
    .filter(({ name }) => name !== "key" || typed.signIn !== "identity");
  if (visibleFields.length === 0) return null;
  return (
    <div className={visibleFields.length === 1 ? "stack" : css.two}>
      {visibleFields.map(({ name, label, placeholder, secret }) => {
        const Input = secret ? SecretInput : TextInput;
        return (
          <Input
            key={name}
            label={label}
            placeholder={secret && isSaved ? "unchanged" : placeholder}
            value={typed[name] ?? ""}
            autoComplete="off"
            onChange={(event) => onChange({ ...typed, [name]: event.currentTarget.value })}
          />
        );
      })}
    </div>
  );
}
