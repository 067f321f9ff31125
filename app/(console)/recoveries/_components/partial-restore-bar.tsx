"use client";

import type { ReactNode } from "react";
import { formatBytes } from "#app/_ui/text/format.ts";
import { KeyName, keyWords } from "#app/_ui/values/key-name.tsx";
import type { KeyChild, KeyEntry } from "#core/inspect/contents/contract.ts";
import { countOf } from "#core/kernel/words.ts";
import { type Choice, folderChoice, keyChoice, prefixChoice } from "../_lib/choices.ts";
import { PartialRestoreButton } from "./partial-restore-button.tsx";
import classes from "./tray.module.css";

/** The selection in the KV browser: a key, a folder, or the matches of a prefix. */
export type InView =
  | { type: "key"; entry: KeyEntry }
  | { type: "folder"; child: KeyChild }
  | { type: "prefix"; prefix: string };

type Props = {
  id: string;
  inView: InView;
  /** Other buttons for the selection. */
  children?: ReactNode;
};

/** The footer of the KV browser, with the button that restores the current selection. */
export function PartialRestoreBar({ id, inView, children }: Props) {
  const choice = choiceOf(inView);
  const { text, isUtf8, size } = factsOf(inView);
  const reason = "reason" in choice ? choice.reason : null;
  return (
    <div className={classes.bar}>
      <span className={classes.what}>
        <KeyName text={text} isUtf8={isUtf8} charsMax={80} />
        <span className={`t3 fs12 ${reason === null ? "nowrap" : ""}`}>{reason ?? size}</span>
      </span>
      <span className={classes.buttons}>
        {children}
        <PartialRestoreButton id={id} choice={choice} label={keyWords(text, 80)} />
      </span>
    </div>
  );
}

function choiceOf(inView: InView): Choice {
  switch (inView.type) {
    case "key":
      return keyChoice(inView.entry);
    case "folder":
      return folderChoice(inView.child);
    case "prefix":
      return prefixChoice(inView.prefix);
    default:
      return inView satisfies never;
  }
}

function factsOf(inView: InView): { text: string; isUtf8: boolean; size: string } {
  switch (inView.type) {
    case "key": {
      const { text, isUtf8, valueBytes } = inView.entry;
      return { text, isUtf8, size: formatBytes(valueBytes) };
    }
    case "folder": {
      const { path, keys, valueBytes } = inView.child;
      return { ...path, size: `${countOf(keys, "key")}, ${formatBytes(valueBytes)}` };
    }
    case "prefix":
      return { text: inView.prefix, isUtf8: true, size: "all keys with this prefix" };
    default:
      return inView satisfies never;
  }
}
