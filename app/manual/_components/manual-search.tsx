import { IconSearch } from "@tabler/icons-react";
import bar from "#app/_ui/controls/filter-bar.module.css";
import { type ManualSection, searchCharsMax } from "#app/_ui/text/manual-sections.ts";
import { Marked } from "#app/_ui/text/marked.tsx";
import { pluralize } from "#core/kernel/words.ts";
import { resultsMax } from "../_lib/search.ts";
import css from "./manual.module.css";

export type ManualSearch = { words: string; sections: readonly ManualSection[] };

/** A plain form, so that it works without scripts. */
export function SearchForm({ words }: { words: string }) {
  return (
    <search className={css.search}>
      <form action="/manual" className={bar.search}>
        <IconSearch size={14} aria-hidden />
        <input
          type="search"
          name="q"
          maxLength={searchCharsMax}
          defaultValue={words}
          aria-label="Search the docs"
          placeholder="Search the docs"
        />
      </form>
    </search>
  );
}

export function SearchResults({ words, sections }: ManualSearch) {
  return (
    <main className={css.contents}>
      <header>
        <h1>Search</h1>
        <p>
          {sections.length === 0
            ? `No section matches “${words}”. Try fewer or other words.`
            : `${sections.length < resultsMax ? "Found" : "Showing the best"} ${pluralize(sections.length, "section")} for “${words}”.`}
        </p>
      </header>
      <section>
        <ul className={css.results}>
          {sections.map(({ href, heading, page, line }) => (
            <li key={href}>
              <a href={href}>
                {heading} {page !== heading && <span className="t3">· {page}</span>}
              </a>
              {line !== undefined && (
                <p>
                  <Marked text={line} />
                </p>
              )}
            </li>
          ))}
        </ul>
      </section>
    </main>
  );
}
