export { Turn } from '@/lib/data/subtree/turn';
