/** Reading the arguments makes an effect, an attachment or a derived value run again when one of them changes. */
export const dependOn: (...values: readonly unknown[]) => void = () => undefined;
