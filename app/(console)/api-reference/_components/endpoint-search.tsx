"use client";
import { type ReactNode, useState } from "react";
import { SearchField } from "#app/_ui/controls/search-field.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import css from "./reference.module.css";

/** A server-rendered endpoint with the text for its search. */
type SearchableEndpoint = { id: string; words: string; node: ReactNode };
type Props = { sections: readonly { tag: string; endpoints: readonly SearchableEndpoint[] }[] };

/** Each typed word must occur in an endpoint's method, path, summary or permission. */
export function EndpointSearch({ sections }: Props) {
  const [text, setText] = useState("");
  const searchWords = text.toLowerCase().split(/\s+/).filter(Boolean);
  const matchingSections = sections
    .map(({ tag, endpoints }) => ({
      tag,
      endpoints: endpoints.filter(({ words }) => searchWords.every((word) => words.includes(word))),
    }))
    .filter(({ endpoints }) => endpoints.length > 0);
  const count = sumBy(matchingSections, ({ endpoints }) => endpoints.length);
  return (
    <>
      <div className="row wrap">
        <SearchField label="Search endpoints" value={text} onChange={setText} />
        <span className="t3 fs12" role="status">
          {count === 0 ? "No matching endpoints" : formatCountWithNoun(count, "endpoint")}
        </span>
      </div>
      {matchingSections.map(({ tag, endpoints }) => (
        <section key={tag} className={css.section} aria-labelledby={`tag-${tag}`}>
          <h2 className={css.heading} id={`tag-${tag}`}>
            {tag}
          </h2>
          <Panel className={css.panel}>{endpoints.map(({ node }) => node)}</Panel>
        </section>
      ))}
    </>
  );
}
