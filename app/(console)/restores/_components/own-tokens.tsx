"use client";

import { lazy } from "react";
import { CollapsedFields } from "#app/_ui/controls/collapsed-fields.tsx";
import type { Tokens } from "./token-fields.tsx";

const TokenFields = lazy(() =>
  import("./token-fields.tsx").then((module) => ({ default: module.TokenFields })),
);

type Props = Tokens & { isNeeded: boolean; onChange: (tokens: Tokens) => void };

export function OwnTokens({ isNeeded, ...fields }: Props) {
  return (
    <CollapsedFields words="Use different ACL tokens for this restore" heightPx={150} mustOpen={isNeeded}>
      {/* A check can open the fields while the user types somewhere else. */}
      <TokenFields {...fields} takesFocus={!isNeeded} />
    </CollapsedFields>
  );
}
