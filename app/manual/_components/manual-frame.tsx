import { fullVersion } from "#app/_server/release.ts";
import { BrandMark } from "#app/_ui/layout/brand.tsx";
import type { Chapter } from "../_lib/manual.ts";
import type { Rendered } from "../_lib/render.ts";
import css from "./manual.module.css";
import { type ManualSearch, SearchForm, SearchResults } from "./manual-search.tsx";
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
            <p>These guides cover everything you need to run Snapkeep.</p>
          </header>
          <Chapters chapters={chapters.slice(0, 1)} href={href} />
          <header>
            <h2>Reference</h2>
            <p>These pages describe every setting, threshold and special case.</p>
          </header>
          <Chapters chapters={chapters.slice(1)} href={href} />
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
    <section key={title}>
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
