void main() {
    // Chamfers catch more light than flat faces, which brings out the edges.
    float edge = dot(abs(normal.xyz), vec3(1.0)) > 1.2 ? 1.35 : 1.0;
    float brightness = edge * (1.0 - look.z * (1.0 - side.y));
    vec3 middle = at + turned(turn, vec3(0.0, 0.5 * size.y, 0.0));
    paint(corner(), turned(turn, normal.xyz), material_of(look), look.y, brightness, dim_share(middle));
}
