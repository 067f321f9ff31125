import { buildManualCheckHref } from "#core/kernel/text/manual-links.ts";

/** The section of the manual about a plan's warning. */
export const buildWarningDocsHref = (warning: string): string =>
  warning === "vault"
    ? "/manual/integrations#secrets-engines"
    : buildManualCheckHref("warnings-of-a-plan", warning);
