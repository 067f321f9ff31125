import { Fragment } from "react";
import type { SentencePart } from "#core/platform/audit/contract.ts";

const classes = { name: "med", code: "mono" } as const;

/** Who did what. Each text from a user is isolated, so that its writing direction can't reorder the sentence. */
export function Sentence({ parts }: { parts: readonly SentencePart[] }) {
  return parts.map(({ text, kind }, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never move.
    <Fragment key={at}>{kind === "words" ? text : <bdi className={classes[kind]}>{text}</bdi>}</Fragment>
  ));
}
