import type { MantineColorScheme } from "@mantine/core";
import type { MarkedText } from "#app/_ui/text/manual-sections.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";

/** A search result: a page to open, or an action to start. */
export type GlobalSearchResult = {
  id: string;
  label: string;
  /** A grey description of the result. */
  hint: string;
  /** The line of the manual that matches. */
  line?: MarkedText;
  href?: string;
  /** Runs after the page is opened. */
  act?: () => void;
  /** Enter only opens it once all keys have been searched. */
  isFallback?: true;
};

/** What a result can do besides opening a page. */
export type GlobalSearchActions = {
  setScheme: (scheme: MantineColorScheme) => void;
  openTakeDialog: (datacenter: Datacenter) => void;
  signOut: () => void;
};
