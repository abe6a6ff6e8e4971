"""What the commands need of the terminal and the computer that they run on."""
