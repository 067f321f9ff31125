import { CopyButton } from "../controls/copy-button.tsx";
import { Link } from "../controls/link.tsx";
import type { LabeledValue } from "../layout/facts.tsx";

/** An ID that links to its page. */
export function IdLink({ href, id }: { href: string; id: string }) {
  return (
    <Link className="link mono" href={href}>
      {id}
    </Link>
  );
}

/** The ID of the action in the audit log. */
export function toCorrelationIdFact(id: string): LabeledValue {
  return {
    label: "Correlation ID",
    value: (
      <span className="row" style={{ justifyContent: "flex-end", gap: 4 }}>
        <span className="mono">{id}</span>
        <CopyButton text={id} label="Copy correlation ID" />
      </span>
    ),
  };
}
