/** An object that is being made, and that nobody else has seen yet. */
export type Draft<Type> = { -readonly [Field in keyof Type]: Type[Field] };
