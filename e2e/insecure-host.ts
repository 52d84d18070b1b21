/** A reserved host name that the test browsers map to 127.0.0.1. Unlike that address, it is not a secure context. */
export const INSECURE_HOST = 'isrscope.test';
