export { ConditionAct } from "./_components/condition-act.tsx";
export { OpenPanel } from "./_components/open-panel.tsx";
