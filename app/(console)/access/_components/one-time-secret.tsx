"use client";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { toMidSentenceCase } from "#app/_ui/text/format.ts";
import css from "./access.module.css";

type Props = { label: string; text: string; children: string };

/** A secret that is shown once. It only exists in the state of the dialog. */
export function OneTimeSecret({ label, text, children }: Props) {
  return (
    <div className="stack gap12">
      <div>
        <span className={css.label}>{label}</span>
        <div className={css.secret}>
          <code>{text}</code>
          <CopyButton text={text} label={`Copy ${toMidSentenceCase(label)}`} />
        </div>
      </div>
      <Note tone="warn" title="Copy it now. It won't be shown again.">
        {children}
      </Note>
    </div>
  );
}
