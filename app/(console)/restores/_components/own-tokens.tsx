"use client";

import { lazy } from "react";
import { CollapsedFields } from "#app/_ui/controls/collapsed-fields.tsx";
import type { Tokens } from "./token-fields.tsx";

const TokenFields = lazy(() =>
  import("./token-fields.tsx").then((module) => ({ default: module.TokenFields })),
);

type Props = Tokens & { onChange: (tokens: Tokens) => void };

export function OwnTokens(props: Props) {
  return (
    <CollapsedFields words="Use different ACL tokens for this restore" heightPx={150}>
      <TokenFields {...props} />
    </CollapsedFields>
  );
}
