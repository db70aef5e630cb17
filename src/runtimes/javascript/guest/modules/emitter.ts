/** The package `events`, imported once, because each import of it takes time. */
export { EventEmitter } from 'events';
