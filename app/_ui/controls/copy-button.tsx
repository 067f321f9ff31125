"use client";
import { ActionIcon } from "@mantine/core";
import { IconCheck, IconCopy } from "@tabler/icons-react";
import { useEffect, useState } from "react";

type Props = {
  text: string;
  /** For the accessible name: "Copy request ID". */
  label: string;
};

/** Copies `text` and confirms it for two seconds, visibly and for screen readers. */
export function CopyButton({ text, label }: Props) {
  const [copied, copy] = useCopyToClipboard();
  return (
    <ActionIcon size="xs" aria-label={label} title={label} onClick={() => copy(text)}>
      {copied ? <IconCheck size={14} className="c-good" aria-hidden /> : <IconCopy size={14} aria-hidden />}
      <span className="sr-only" role="status">
        {copied ? "Copied" : ""}
      </span>
    </ActionIcon>
  );
}

/** Copies a text. `copied` is true for the next two seconds. */
export function useCopyToClipboard(): [copied: boolean, copy: (text: string) => void] {
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) return;
    const resetTimer = setTimeout(() => setCopied(false), 2_000);
    return () => clearTimeout(resetTimer);
  }, [copied]);
  return [copied, (text) => void copyText(text).then(setCopied)];
}

/** The clipboard API exists only with HTTPS and on localhost. Elsewhere, this uses the older command. */
async function copyText(text: string): Promise<boolean> {
  if (navigator.clipboard !== undefined) {
    return navigator.clipboard.writeText(text).then(
      () => true,
      () => copyBySelection(text),
    );
  }
  return copyBySelection(text);
}

function copyBySelection(text: string): boolean {
  const holder = document.createElement("textarea");
  holder.value = text;
  holder.style.position = "fixed";
  holder.style.opacity = "0";
  // Inside the open dialog, which would otherwise take the focus back.
  (document.activeElement?.closest('[role="dialog"]') ?? document.body).append(holder);
  holder.select();
  const done = document.execCommand("copy");
  holder.remove();
  return done;
}
