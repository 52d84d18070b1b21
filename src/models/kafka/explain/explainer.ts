// The entry of the chunk that holds Kafka's answers to Why.
export { explain } from './index';
export { messageExplainer as messages } from './message-journey';
