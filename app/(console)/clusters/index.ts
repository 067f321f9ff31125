export { draftOf, testInputOf, toInput } from "./_components/cluster-draft.ts";
export { ClusterFields } from "./_components/cluster-fields.tsx";
export { ConnectionTest } from "./_components/connection-test.tsx";
export { PemField } from "./_components/pem-field.tsx";
export { useClusterForm } from "./_components/use-cluster-form.ts";
export { useConnectionTest } from "./_components/use-connection-test.ts";
export { testConnection, updateCluster } from "./actions.ts";
