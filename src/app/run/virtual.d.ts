/** The English name of every rule by id, taken from the models' rule references by vite/rule-names.ts. */
declare module 'virtual:rule-names' {
  const names: Readonly<Record<string, string>>;
  export default names;
}
