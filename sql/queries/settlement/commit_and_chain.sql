-- Commits a part of an import, and begins the next transaction at once, so that the session's idle timeout always applies.
commit and chain
