import { describeRetentionEffect } from "#app/_ui/retention/effect-note.tsx";
import ruleCss from "#app/_ui/retention/rule-fields.module.css";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import type { RetentionPreview } from "#core/backup/retention/contract.ts";

type Props = { preview: RetentionPreview; isChanged: boolean };

/** What the rules of the form do to the existing snapshots, for the dialog's footer. */
export function RetentionEffectHint({ preview: { now, expiring }, isChanged }: Props) {
  const words = ["snapshot", "snapshots"] as const;
  const { tone, title, text } = describeRetentionEffect({ effect: now, expiring, isChanged, words });
  return (
    <span className={`row t2 ${ruleCss.preview}`} role="status">
      {tone === "warn" && <StateIcon state="warning" />}
      <span className="stack">
        <b className={tone === "warn" ? "med c-warn" : "med"}>{title}</b> {text}
      </span>
    </span>
  );
}
