"""Diagrams of the architecture: `views` chooses boxes and arrows, `text` writes them, and Mermaid lays them out."""
