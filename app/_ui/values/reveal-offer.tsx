"use client";
import { Button } from "@mantine/core";
import { IconEye } from "@tabler/icons-react";
import type { ComponentProps, ReactNode } from "react";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { RevealForm } from "./reveal-form.tsx";
import { countSecrets, findRedactionRule, type ValuePair } from "./value-pair.ts";
import css from "./value-view.module.css";

/** Why the form is open. A browser only copies right after a click, so the user has to click again after revealing. */
export type RevealPurpose = "read" | "save";

type Props = { values: ValuePair; purpose: RevealPurpose | null; onOpen: () => void } & Omit<
  ComponentProps<typeof RevealForm>,
  "title" | "what"
>;

/** Says what is redacted, if anything is, and opens the form that reveals it. */
export function RevealOffer({ values, purpose, onOpen, ...form }: Props) {
  const title = describeRedaction(values);
  if (title === null) return null;
  if (purpose !== null) {
    const subject = values.before !== null && values.after !== null ? "both values" : "the value";
    return (
      <div ref={focusForm} className={css.offer}>
        <RevealForm
          title={purpose === "save" ? "Reveal the value first, and then copy or download it" : title}
          what={subject}
          {...form}
        />
      </div>
    );
  }
  return (
    <p className={`${css.offer} row between`}>
      <span className="fs12 t2">{title}</span>
      <Button size="xs" leftSection={<IconEye size={14} aria-hidden />} onClick={onOpen}>
        Reveal…
      </Button>
    </p>
  );
}

function describeRedaction(values: ValuePair): ReactNode {
  const rule = findRedactionRule(values);
  if (rule !== null) {
    return (
      <>
        Redacted because the key name matches <span className="mono">{rule}</span>
      </>
    );
  }
  const secrets = countSecrets(values);
  if (secrets === 0) return null;
  return `${formatCountWithNoun(secrets, "secret")} ${secrets === 1 ? "is" : "are"} redacted. Snapkeep can miss others.`;
}

/** The button that had the focus is gone. */
function focusForm(frame: HTMLElement | null): void {
  frame?.querySelector<HTMLElement>(":enabled")?.focus();
}
