import { createContext } from 'react';

/** Notifies the surrounding dialog of a choice in a dropdown, which sends no input event. */
export const ChoiceContext = createContext<(() => void) | null>(null);
