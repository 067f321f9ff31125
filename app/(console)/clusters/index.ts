export { ConnectionFields } from "./_components/connection-fields.tsx";
export { ConnectionTest } from "./_components/connection-test.tsx";
export { PemField } from "./_components/pem-field.tsx";
export { useAddressChangeBlocker } from "./_components/use-address-change-blocker.ts";
export { useClusterForm } from "./_components/use-cluster-form.ts";
export { useConnectionTest } from "./_components/use-connection-test.ts";
export { testConnection } from "./actions.ts";
