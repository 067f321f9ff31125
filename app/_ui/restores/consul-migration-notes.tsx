import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { IdentityView } from "#core/restore/full/contract.ts";
import { formatKeyName } from "../values/key-name.tsx";

type Props = { done: IdentityView["byConsul"]; className?: string };

/** Records that Consul itself migrated or lost while loading the snapshot. */
export function ConsulMigrationNotes({ done, className }: Props) {
  if (done.length === 0) return null;
  return (
    <ul className={className} aria-label="Automatic changes by Consul">
      {done.map(({ text, count, example }) => (
        <li key={text} className="fs12">
          {text}{" "}
          <span className="t3">
            {count === 1 ? formatKeyName(example) : formatCountWithNoun(count, "record")}
          </span>
        </li>
      ))}
    </ul>
  );
}
