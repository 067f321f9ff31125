"use client";

import { lazy } from "react";
import { CollapsedFields } from "./collapsed-fields.tsx";

const TokenField = lazy(() => import("./token-field.tsx").then((module) => ({ default: module.TokenField })));

type Props = { value: string; onChange: (value: string) => void; purpose: string };

/** An ACL token for one action. */
export function OneOffTokenField(props: Props) {
  return (
    <CollapsedFields words={`Use a different ACL token for ${props.purpose}`} heightPx={76}>
      <TokenField {...props} />
    </CollapsedFields>
  );
}
