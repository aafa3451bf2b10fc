export { AclChanges } from '@/components/ui/acl-change';
