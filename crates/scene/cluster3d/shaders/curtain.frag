// A veil with thin upright lines, which fades upward.

in vec2 place;
in vec3 colour;

out vec4 pixel;

void main() {
    float along = place.x / 0.22;
    float line = 1.0 - smoothstep(0.0, fwidth(along) + 0.0001, abs(fract(along) - 0.5));
    pixel = vec4(colour, (1.0 - place.y) * (0.4 + 0.3 * line));
}
