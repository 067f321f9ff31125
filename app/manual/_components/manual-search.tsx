import { IconSearch } from "@tabler/icons-react";
import bar from "#app/_ui/controls/filter-bar.module.css";
import type { ManualSection } from "#app/_ui/text/manual-sections.ts";
import { countOf } from "#core/kernel/words.ts";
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
          defaultValue={words}
          aria-label="Search headings"
          placeholder="Search headings"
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
            ? `No heading matches “${words}”. Try fewer or other words.`
            : `Found ${countOf(sections.length, "heading")} for “${words}”.`}
        </p>
      </header>
      <section>
        <ul>
          {sections.map(({ href, heading, page }) => (
            <li key={href}>
              <a href={href}>
                {heading} {page !== heading && <span className="t3">· {page}</span>}
              </a>
            </li>
          ))}
        </ul>
      </section>
    </main>
  );
}
