import { timelinePeriods } from "./datacenter-url.ts";
import { createEnumParam, textParam } from "./url-params.ts";

/** Those of `/folders`. Without `folder`, it shows the user's first one. `revert`: the plan in the open dialog. */
export const folderParams = {
  cluster: textParam,
  datacenter: textParam,
  folder: textParam,
  since: createEnumParam(timelinePeriods),
  revert: textParam,
};
