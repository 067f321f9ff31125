import { IconSearch } from "@tabler/icons-react";
import { fullVersion } from "#app/_server/release.ts";
import bar from "#app/_ui/controls/filter-bar.module.css";
import { BrandMark } from "#app/_ui/layout/brand.tsx";
import { type ManualSection, searchCharsMax } from "#app/_ui/text/manual-sections.ts";
import { HighlightedText } from "#app/_ui/text/marked.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Chapter } from "../_lib/manual.ts";
import type { Rendered } from "../_lib/render.ts";
import { resultsMax } from "../_lib/search.ts";
import css from "./manual.module.css";
import prose from "./prose.module.css";

type Props = {
  href: string;
  /** null: the table of contents. */
  page: Rendered | null;
  chapters: readonly Chapter[];
  /** Its results replace the page. */
  search: ManualSearch | null;
};

/** A page of the manual between the list of all pages and its own headings. */
export function ManualFrame({ href, page, chapters, search }: Props) {
  return (
    <div className={css.frame} translate="yes">
      <header className={css.top}>
        <a href="/manual" className={css.brand}>
          <BrandMark />
          Snapkeep docs
        </a>
        <span className="t3 fs12 grow trunc">{fullVersion}</span>
        <SearchForm words={search?.words ?? ""} />
        <a href="/" className="link">
          Open the console
        </a>
      </header>
      {search !== null ? (
        <SearchResults {...search} />
      ) : page === null ? (
        <main className={css.contents}>
          <header>
            <h1>Docs</h1>
            <p>
              If you are new to Snapkeep, begin with Start. If you have lost data, go to{" "}
              <a href="#chapter-emergencies">Emergencies</a>.
            </p>
          </header>
          <Chapters chapters={chapters} href={href} />
        </main>
      ) : (
        <div className={css.columns}>
          {/* biome-ignore lint/security/noDangerouslySetInnerHtml: Snapkeep's own files, with their HTML escaped. */}
          <main className={prose.prose} dangerouslySetInnerHTML={{ __html: page.html }} />
          <Headings headings={page.headings} />
          <nav className={css.pages} aria-label="Manual">
            <Chapters chapters={chapters} href={href} />
          </nav>
        </div>
      )}
    </div>
  );
}

function Chapters({ chapters, href }: Pick<Props, "chapters" | "href">) {
  return chapters.map(({ title, pages }) => (
    <section key={title} id={`chapter-${title.toLowerCase()}`}>
      <h2>{title}</h2>
      <ul>
        {pages.map((page) => (
          <li key={page.href}>
            <a href={page.href} aria-current={page.href === href ? "page" : undefined}>
              {page.title}
            </a>
          </li>
        ))}
      </ul>
    </section>
  ));
}

function Headings({ headings }: Pick<Rendered, "headings">) {
  const sections = headings.filter(({ depth }) => depth === 2 || depth === 3);
  if (sections.length < 2) return null;
  return (
    <nav className={css.headings} aria-label="On this page">
      <h2>On this page</h2>
      <ul>
        {sections.map(({ id, html, depth }) => (
          <li key={id} data-depth={depth}>
            {/* biome-ignore lint/security/noDangerouslySetInnerHtml: a heading of the page above. */}
            <a href={`#${id}`} dangerouslySetInnerHTML={{ __html: html }} />
          </li>
        ))}
      </ul>
    </nav>
  );
}

type ManualSearch = { words: string; sections: readonly ManualSection[] };

/** A plain form, so that it works without scripts. */
function SearchForm({ words }: { words: string }) {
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

function SearchResults({ words, sections }: ManualSearch) {
  return (
    <main className={css.contents}>
      <header>
        <h1>Search</h1>
        <p>
          {sections.length === 0
            ? `No section matches “${words}”. Try fewer or other words.`
            : `${sections.length < resultsMax ? "Found" : "Showing the best"} ${formatCountWithNoun(sections.length, "section")} for “${words}”.`}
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
                  <HighlightedText text={line} />
                </p>
              )}
            </li>
          ))}
        </ul>
      </section>
    </main>
  );
}
