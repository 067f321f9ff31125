import type { Metadata } from "next";
import { notFound, redirect } from "next/navigation";
import { cache } from "react";
import { fieldParam } from "#app/_client/url/url-params.ts";
import { getManualRoot } from "#app/_server/manual-root.ts";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";
import { searchCharsMax } from "#app/_ui/text/manual-sections.ts";
import { ManualFrame } from "../_components/manual-frame.tsx";
import { openManual } from "../_lib/manual.ts";
import { searchSections } from "../_lib/search.ts";
import { topics } from "../_lib/topics.ts";

type Props = PageSearchProps & { params: Promise<{ path?: string[] }> };

const readPageHref = async ({ params }: Props) => ["/manual", ...((await params).path ?? [])].join("/");
const manual = cache(() => openManual(getManualRoot()));
const pageAt = cache((href: string) => manual().renderPage(href));

export async function generateMetadata(props: Props): Promise<Metadata> {
  return { title: pageAt(await readPageHref(props))?.title ?? "Docs" };
}

/** Needs no sign-in and no database, because it also explains what to do when those fail. */
export default async function ManualPage(props: Props) {
  const href = await readPageHref(props);
  const section = topics.get(href);
  if (section !== undefined) redirect(section);
  const page = pageAt(href);
  if (page === null && href !== "/manual") notFound();
  const words = (await readSearchParams({ q: fieldParam }, props)).q.trim().slice(0, searchCharsMax);
  const search = words === "" ? null : { words, sections: searchSections(manual().sections(), words) };
  return <ManualFrame search={search} href={href} page={page} chapters={manual().listChapters()} />;
}
