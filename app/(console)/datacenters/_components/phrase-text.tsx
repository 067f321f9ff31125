import { Fragment } from "react";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import type { Phrase } from "#core/monitoring/datacenters/contract.ts";

/** A text from the server, with the names of keys and records as code. */
export function PhraseText({ phrase }: { phrase: Phrase }) {
  return phrase.map(({ text, isName }, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no identity
    <Fragment key={index}>
      {isName ? <KeyNameText text={text} charsMax={80} className="" /> : <LocalTimes text={text} />}
    </Fragment>
  ));
}
