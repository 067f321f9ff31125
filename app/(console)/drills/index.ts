export { DrillPanel } from "./_components/drill-panel.tsx";
export { DrillSteps } from "./_components/drill-steps.tsx";
export { RemoveDrillScheduleDialog } from "./_components/later.ts";
export { DrillScheduleCell } from "./_components/schedule-cell.tsx";
export { toDrillBadge } from "./_lib/drill-text.ts";
export { type DrillOfferState, useDrillOffer } from "./_lib/use-drill-offer.ts";
export {
  drillAbilityQuery,
  drillListQuery,
  drillQuery,
  drillSchedulesQuery,
  toSnapshotDrillsInput,
} from "./queries.ts";
