import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { type Change, changeSigns } from "../_lib/rows.ts";

export function ChangeSign({ change }: { change: Change }) {
  return <ChangeSymbol {...changeSigns[change]} />;
}
