"use client";
import { Button } from "@mantine/core";
import { IconEye } from "@tabler/icons-react";
import { type ComponentProps, useState } from "react";
import { RevealForm } from "./reveal-form.tsx";
import css from "./value-view.module.css";

type Props = { rule: string } & Omit<ComponentProps<typeof RevealForm>, "title">;

/** Says why a value is redacted, and opens the form that reveals it. */
export function RevealOffer({ rule, ...form }: Props) {
  const [isOpen, setOpen] = useState(false);
  const title = (
    <>
      Redacted because the key name matches <span className="mono">{rule}</span>
    </>
  );
  if (isOpen) {
    return (
      <div ref={focusForm} className={css.offer}>
        <RevealForm title={title} {...form} />
      </div>
    );
  }
  return (
    <p className={`${css.offer} row between`}>
      <span className="fs12 t2">{title}</span>
      <Button size="xs" leftSection={<IconEye size={14} aria-hidden />} onClick={() => setOpen(true)}>
        Reveal…
      </Button>
    </p>
  );
}

/** The button that had the focus is gone. */
function focusForm(frame: HTMLElement | null): void {
  frame?.querySelector<HTMLElement>(":enabled")?.focus();
}
