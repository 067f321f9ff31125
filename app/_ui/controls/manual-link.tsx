import { buildManualTopicHref, isErrorExplainedInManual } from "#core/kernel/text/manual-links.ts";

type Props = {
  href: string;
  /** Tells several links on a page apart for screen readers. */
  about?: string;
};

/** Opens a section of the manual in a new tab, so that forms and running work stay. */
export function ManualLink({ href, about }: Props) {
  return (
    <a
      className="manual-link"
      href={href}
      target="_blank"
      rel="noopener"
      title={about === undefined ? "Opens in a new tab" : `About “${about}”, in a new tab`}
    >
      Docs
    </a>
  );
}

/** The section about an error code, if it has one. */
export function ErrorManualLink({ code }: { code: string | null }) {
  return code !== null && isErrorExplainedInManual(code) ? (
    <ManualLink href={buildManualTopicHref("error", code)} />
  ) : null;
}
