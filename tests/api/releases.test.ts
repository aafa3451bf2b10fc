import { describe } from 'vitest';
import { oldestAndNewest, testDataOf } from '../releases/use';

describe.each(oldestAndNewest)('the data of release %s', testDataOf);
